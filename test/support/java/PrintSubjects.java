// For each certificate on stdin, prints the subject as Kafka takes it for a principal, a tab, and the subject as keytool prints it.
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;

class PrintSubjects {
    public static void main(String[] args) throws Exception {
        var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(System.in)) {
            var subject = ((X509Certificate) certificate).getSubjectX500Principal();
            out.println(subject.getName() + "\t" + subject);
        }
    }
}
