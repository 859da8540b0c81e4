// SteadyProducer CLIENT_PROPERTIES TOPIC: sends numbered records with acks=all and default retries until stdin closes. Prints `ready` after
// the first records, and at the end a JSON object with the counts and the longest send.
import java.io.FileReader;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

class SteadyProducer {
    private static volatile boolean stopped;

    public static void main(String[] args) throws Exception {
        var config = new Properties();
        config.load(new FileReader(args[0]));
        config.put("linger.ms", "0");
        new Thread(() -> {
            try {
                System.in.readAllBytes();
            } catch (java.io.IOException closed) {
                // Also means that the test is over.
            }
            stopped = true;
        }).start();
        long sent = 0, failed = 0, longestMs = 0;
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            int partitions = producer.partitionsFor(args[1]).size();
            // The pause after a leader election comes when the command has already ended, so each partition gets three more records.
            for (int left = 3 * partitions; !stopped || left-- > 0; sent++) {
                long began = System.nanoTime();
                try {
                    producer.send(new ProducerRecord<>(args[1], (int) (sent % partitions), null, "steady " + sent)).get();
                } catch (ExecutionException failure) {
                    failed++;
                    System.err.println(failure.getCause());
                }
                // The first send to each partition includes connecting.
                if (sent >= partitions) longestMs = Math.max(longestMs, (System.nanoTime() - began) / 1_000_000);
                if (sent == partitions) System.out.println("ready");
                Thread.sleep(100);
            }
        }
        System.out.printf("{\"sent\": %d, \"failed\": %d, \"longestMs\": %d}%n", sent, failed, longestMs);
    }
}
