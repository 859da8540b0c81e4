package fams.oauth;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.JoseException;

/** The claims of the last refused token of each subject that the provider has signed. The check kafka.oauth derives the reason from them. */
final class RefusedTokens {
  private static final int MAX_SUBJECTS = 20;
  private static final int MAX_CLAIM_LENGTH = 1000;
  private static final List<String> CLAIMS = List.of("sub", "iss", "aud", "exp", "iat", "nbf", "scope");

  /** JSON by subject, oldest first. */
  private final Map<String, String> claimsBySubject = new LinkedHashMap<>();

  /** Ignores a token without a valid signature, because anyone can write its claims. @param keys a JSON Web Key Set */
  void add(String token, String keys) {
    try {
      remember(new JwtConsumerBuilder()
          .setVerificationKeyResolver(new JwksVerificationKeyResolver(new JsonWebKeySet(keys).getJsonWebKeys()))
          .setSkipAllValidators()
          .build()
          .processToClaims(token));
    } catch (JoseException | InvalidJwtException | RuntimeException e) {
      // Kafka's validator has logged why it refused the token.
    }
  }

  /** Returns whether the subject had a refused token. */
  synchronized boolean remove(String subject) {
    return claimsBySubject.remove(subject) != null;
  }

  synchronized List<String> list() {
    return List.copyOf(claimsBySubject.values());
  }

  private synchronized void remember(JwtClaims claims) {
    Map<String, Object> kept = new LinkedHashMap<>();
    kept.put("refusedAt", System.currentTimeMillis());
    for (String name : CLAIMS) if (claims.hasClaim(name)) kept.put(name, textOf(claims.getClaimValue(name)));
    String subject = String.valueOf(kept.get("sub"));
    claimsBySubject.remove(subject);
    claimsBySubject.put(subject, JsonUtil.toJson(kept));
    if (claimsBySubject.size() > MAX_SUBJECTS) claimsBySubject.remove(claimsBySubject.keySet().iterator().next());
  }

  private static String textOf(Object claim) {
    String text = claim instanceof List<?> values ? String.join(",", values.stream().map(String::valueOf).toList()) : String.valueOf(claim);
    return text.substring(0, Math.min(text.length(), MAX_CLAIM_LENGTH));
  }
}
