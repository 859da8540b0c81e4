// Writes an invented page view ten times a second: Views TOPIC [COUNT]. With a count, it finishes after that many.
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public class Views {
  public static void main(String[] args) throws Exception {
    Properties kafka = new Properties();
    try (InputStream file = Files.newInputStream(Paths.get(System.getenv("FAMS_OPS_KAFKA_PROPERTIES")))) {
      kafka.load(file);
    }
    long count = args.length > 1 ? Long.parseLong(args[1]) : Long.MAX_VALUE;
    Random random = new Random();
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
      for (long i = 0; i < count; i++) {
        String page = "page" + random.nextInt(1 + random.nextInt(20));
        String view = page + "|" + random.nextInt(5) + "|" + random.nextInt(10) + "|" + (random.nextInt(3) - 1);
        producer.send(new ProducerRecord<>(args[0], page, view)).get();
        Thread.sleep(100);
      }
    }
  }
}
