package fams.streaming;

/** The calculator's settings on Kafka 4, where it commits in transactions. */
final class CalculatorSettings extends BaseCalculatorSettings {
  /** The consumer group that elects the active calculator. */
  final String group;
  final String transactionalId;

  CalculatorSettings(Settings settings) {
    super(settings);
    group = settings.text("group");
    transactionalId = settings.text("transactional.id");
  }
}
