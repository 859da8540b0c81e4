// Tells the controller that a broker's replica of partition 0 is in an unknown log directory, as it is after the directory got a new id.
// The broker then reports the real directory. Arguments: SERVER CONTROLLER_HOST CONTROLLER_PORT TOPIC BROKER_ID BROKER_EPOCH.
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.DirectoryData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.PartitionData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.TopicData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AssignReplicasToDirsRequest;
import org.apache.kafka.common.requests.RequestHeader;

class MisplaceReplica {
    public static void main(String[] args) throws Exception {
        Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", args[0]));
        Uuid topicId = admin.describeTopics(List.of(args[3])).allTopicNames().get().get(args[3]).topicId();
        var topic = new TopicData().setTopicId(topicId).setPartitions(List.of(new PartitionData().setPartitionIndex(0)));
        var socket = new Socket(args[1], Integer.parseInt(args[2]));
        var out = new DataOutputStream(socket.getOutputStream());
        var in = new DataInputStream(socket.getInputStream());
        var data = new AssignReplicasToDirsRequestData().setBrokerId(Integer.parseInt(args[4])).setBrokerEpoch(Long.parseLong(args[5]));
        data.setDirectories(List.of(new DirectoryData().setId(Uuid.randomUuid()).setTopics(List.of(topic))));
        var header = new RequestHeader(ApiKeys.ASSIGN_REPLICAS_TO_DIRS, (short) 0, "test", 1);
        ByteBuffer request = new AssignReplicasToDirsRequest.Builder(data).build((short) 0).serializeWithHeader(header);
        out.writeInt(request.remaining());
        out.write(request.array(), request.position(), request.remaining());
        var errors = AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header).errorCounts();
        if (!Set.of(Errors.NONE).containsAll(errors.keySet())) throw new IllegalStateException(errors.toString());
        System.exit(0);
    }
}
