package fams.broker;

import static org.junit.Assert.assertEquals;

import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.Test;

public class FenceTest {
  private static AclBinding allow(AclOperation operation, String topic) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
        new AccessControlEntry("User:fams-ops-mirror", "*", operation, AclPermissionType.ALLOW));
  }

  private static List<String> fenceOf(long ownClaim, long peerClaim) {
    var own = List.of(
        allow(AclOperation.READ, "orders"),
        allow(AclOperation.DESCRIBE_CONFIGS, "orders"),
        allow(AclOperation.DESCRIBE, "fams-ops-took-over-" + ownClaim));
    return Fence.fenceFor(own, peerClaim).stream()
        .map(acl -> acl.entry().permissionType() + " " + acl.entry().principal() + " " + acl.entry().operation() + " " + acl.pattern().name())
        .toList();
  }

  @Test
  public void marksTheFenceAndDeniesTheMirroredTopics() {
    assertEquals(List.of("ALLOW User:fams-ops-mirror DESCRIBE fams-ops-superseded-10", "DENY User:* WRITE orders"), fenceOf(9, 10));
  }

  @Test
  public void leavesAClusterAloneThatHasTakenOverLater() {
    assertEquals(List.of(), fenceOf(10, 9));
  }
}
