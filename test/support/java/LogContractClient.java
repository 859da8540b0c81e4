// Does what record-log-contract.ts needs of another client. Arguments: SERVER TOPIC PARTITION, and then either
// `delete-records OFFSET` or `transact OUTCOME...`, where an outcome is committed, aborted or open.
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

class LogContractClient {
    public static void main(String[] args) throws Exception {
        var partition = new TopicPartition(args[1], Integer.parseInt(args[2]));
        if (args[3].equals("delete-records")) {
            var before = RecordsToDelete.beforeOffset(Long.parseLong(args[4]));
            Admin.create(Map.<String, Object>of("bootstrap.servers", args[0])).deleteRecords(Map.of(partition, before)).all().get();
        } else {
            Map<String, Object> config = Map.of("bootstrap.servers", args[0], "transactional.id", args[1], "transaction.timeout.ms", 900_000);
            var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
            producer.initTransactions();
            for (String outcome : List.of(args).subList(4, args.length)) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), outcome, outcome)).get();
                if (outcome.equals("committed")) producer.commitTransaction();
                if (outcome.equals("aborted")) producer.abortTransaction();
            }
        }
        // Closing the producer would abort an open transaction.
        System.exit(0);
    }
}
