package fams.security;

import fams.application.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Collectors;

/**
 * Replaces the calls with which a worker starts an executor and reads its output. The logs are masked before they are written: the web UI
 * serves any range of their bytes, so a mask on the response would miss a secret at the edge of a range.
 */
public final class ExecutorProcess {
  static final String RUNNER = "org/apache/spark/deploy/worker/ExecutorRunner";
  private static final Map<Process, Secrets> SECRETS = Collections.synchronizedMap(new WeakHashMap<>());

  private ExecutorProcess() {}

  static List<ClassFileTransformer> transformers() {
    List<ClassFileTransformer> all = new ArrayList<>();
    for (String method : new String[] {"command", "start"})
      all.add(new CallTransformer(RUNNER, "java/lang/ProcessBuilder", method, ExecutorProcess.class));
    for (String method : new String[] {"getInputStream", "getErrorStream"})
      all.add(new CallTransformer(RUNNER, "java/lang/Process", method, ExecutorProcess.class));
    return all;
  }

  /** The worker only logs the result. */
  public static List<String> command(ProcessBuilder builder) throws IOException {
    Secrets secrets = envelopeOf(builder).secrets(Authentication.secret());
    return builder.command().stream().map(secrets::redact).collect(Collectors.toList());
  }

  public static Process start(ProcessBuilder builder) throws IOException {
    SecretEnvelope envelope = envelopeOf(builder);
    builder.environment().remove(SecretEnvelope.VARIABLE);
    builder.environment().putAll(envelope.variables);
    Process process = builder.start();
    SECRETS.put(process, envelope.secrets(Authentication.secret()));
    return process;
  }

  public static InputStream getInputStream(Process process) {
    return new RedactedInput(process.getInputStream(), SECRETS.get(process));
  }

  public static InputStream getErrorStream(Process process) {
    return new RedactedInput(process.getErrorStream(), SECRETS.get(process));
  }

  private static SecretEnvelope envelopeOf(ProcessBuilder builder) throws IOException {
    return SecretEnvelope.open(builder.environment().get(SecretEnvelope.VARIABLE), Authentication.secret());
  }
}
