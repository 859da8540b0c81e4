// A continuous producer with a fixed client config that records what was acknowledged.
import { Kafka, logLevel, type KafkaConfig, type Producer } from 'kafkajs';

const SEND_MS = 5000;
const PAUSE_MS = 20;

export class SteadyWriter {
  /** Acknowledged records, in order. */
  readonly acknowledged: string[] = [];
  /** Error of the last attempt; null if it succeeded. */
  trouble: string | null = null;
  private readonly kafka: Kafka;
  private readonly name: string;
  private readonly topic: string;
  private readonly work: Promise<void>;
  private over = false;

  constructor(name: string, topic: string, config: Pick<KafkaConfig, 'brokers' | 'ssl' | 'sasl'>) {
    this.kafka = new Kafka({ ...config, clientId: name, logLevel: logLevel.NOTHING, connectionTimeout: SEND_MS, retry: { retries: 0 } });
    this.name = name;
    this.topic = topic;
    this.work = this.write();
  }

  async stop(): Promise<void> {
    this.over = true;
    await this.work;
  }

  private async write(): Promise<void> {
    let producer: Producer | null = null;
    for (let next = 0; !this.over;) {
      const value = `${this.name} ${next}`;
      try {
        if (producer === null) {
          producer = this.kafka.producer({ retry: { retries: 0 } });
          await producer.connect();
        }
        await producer.send({ topic: this.topic, acks: -1, timeout: SEND_MS, messages: [{ value }] });
        this.acknowledged.push(value);
        this.trouble = null;
        next += 1;
      } catch (error) {
        this.trouble = error instanceof Error ? error.message : String(error);
        await producer?.disconnect().catch(() => undefined);
        producer = null;
      }
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
    await producer?.disconnect();
  }
}
