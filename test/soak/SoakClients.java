// SoakClients CLIENT_PROPERTIES TOPIC run FIRST_NUMBER PAUSE_MS: writes numbered records with acks=all until stdin closes, and consumes
//   them in a group. A line on stdin announces a failover: the consumer leaves, and the producer stops once writes are blocked.
// SoakClients CLIENT_PROPERTIES TOPIC read: reads the whole topic without a group.
// SoakClients CLIENT_PROPERTIES TOPIC tail: waits for a new record in every partition.
// All print one event per line: KIND PARTITION OFFSET NUMBER, with -1 for a field that does not apply.
import java.io.BufferedReader;
import java.io.FileReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

class SoakClients {
    /** Makes segments roll, and gives reassignments data to copy. */
    private static final String PADDING = " " + "x".repeat(2000);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration TAIL = Duration.ofMinutes(5);
    private static final Properties config = new Properties();
    private static String topic;
    private static volatile boolean stopped;
    private static volatile boolean failingOver;

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        config.load(new FileReader(args[0]));
        config.putAll(Map.of("metadata.max.age.ms", "10000", "enable.auto.commit", "false", "auto.offset.reset", "earliest"));
        // A mirror writes in transactions, and aborts one when a worker crashes.
        config.putIfAbsent("isolation.level", "read_committed");
        topic = args[1];
        switch (args[2]) {
            case "read" -> read();
            case "tail" -> tail();
            default -> run(Long.parseLong(args[3]), Long.parseLong(args[4]));
        }
    }

    private static void run(long firstNumber, long pauseMs) throws Exception {
        new Thread(SoakClients::consume).start();
        new Thread(() -> produce(firstNumber, pauseMs)).start();
        var input = new BufferedReader(new InputStreamReader(System.in));
        while (input.readLine() != null) failingOver = true;
        stopped = true;
        // The caller kills the process, and takes any other end for a crash.
        Thread.currentThread().join();
    }

    private static void produce(long firstNumber, long pauseMs) {
        var own = new Properties();
        own.putAll(config);
        // A send outlasts any fault, so one that fails is a finding.
        own.putAll(Map.of("acks", "all", "delivery.timeout.ms", "900000", "max.block.ms", "900000", "linger.ms", "1000"));
        try (var producer = new KafkaProducer<>(own, new StringSerializer(), new StringSerializer())) {
            for (long next = firstNumber; !stopped; next++) {
                long number = next;
                int partition = (int) (number % producer.partitionsFor(topic).size());
                producer.send(new ProducerRecord<>(topic, partition, null, number + PADDING), (written, failure) -> {
                    if (failure == null) print("acknowledged", partition, written.offset(), number);
                    else if (failingOver && failure instanceof TopicAuthorizationException) {
                        stopped = true;
                        print("blocked", partition, -1, number);
                    } else {
                        print("failed", partition, -1, number);
                        System.err.println("record " + number + ": " + failure);
                    }
                });
                Thread.sleep(pauseMs);
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
        print("flushed", -1, -1, -1);
    }

    /** Runs until a failover is announced, or the process is killed. */
    private static void consume() {
        var own = new Properties();
        own.putAll(config);
        own.putAll(Map.of("group.id", "soak", "fetch.min.bytes", "100000", "fetch.max.wait.ms", "1000"));
        var consumer = new KafkaConsumer<>(own, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        while (!failingOver) {
            var records = consumer.poll(POLL);
            records.forEach(record -> print("consumed", record));
            if (records.isEmpty()) continue;
            try {
                consumer.commitSync(records.nextOffsets());
                records.nextOffsets().forEach((partition, next) -> print("committed", partition.partition(), next.offset(), -1));
            } catch (CommitFailedException | RebalanceInProgressException | RetriableException failure) {
                System.err.println("commit: " + failure);
            }
        }
        consumer.close();
        print("left", -1, -1, -1);
    }

    private static List<TopicPartition> assignAll(KafkaConsumer<String, String> consumer) {
        var partitions = consumer.partitionsFor(topic, TAIL).stream().map(info -> new TopicPartition(topic, info.partition())).toList();
        consumer.assign(partitions);
        return partitions;
    }

    private static void tail() {
        var deadline = Instant.now().plus(TAIL);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            var idle = new HashSet<>(assignAll(consumer));
            consumer.seekToEnd(idle);
            while (!idle.isEmpty()) {
                if (Instant.now().isAfter(deadline)) throw new IllegalStateException("no new record in " + idle + " within " + TAIL);
                idle.removeAll(consumer.poll(POLL).partitions());
            }
        }
    }

    private static void read() {
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            var partitions = assignAll(consumer);
            // The client config names the group, whose committed offsets would otherwise be the start.
            consumer.seekToBeginning(partitions);
            var ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                consumer.poll(POLL).forEach(record -> print("stored", record));
            }
        }
    }

    private static void print(String kind, ConsumerRecord<String, String> record) {
        String value = record.value();
        if (!value.endsWith(PADDING)) throw new IllegalStateException("damaged record: " + record);
        print(kind, record.partition(), record.offset(), Long.parseLong(value.substring(0, value.length() - PADDING.length())));
    }

    private static void print(String kind, int partition, long offset, long number) {
        System.out.println(kind + " " + partition + " " + offset + " " + number);
    }
}
