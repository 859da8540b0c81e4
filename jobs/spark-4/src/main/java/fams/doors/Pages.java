package fams.doors;

import fams.application.Secrets;
import fams.security.UiAccessPolicy;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * Applies {@link UiAccessPolicy} to every Spark web UI. Do not rename or move this class: checkpoints of submitted applications store its
 * name in spark.ui.filters.
 */
public final class Pages implements Filter {
  private UiAccessPolicy policy;

  @Override
  public void init(FilterConfig config) throws ServletException {
    try {
      policy = new UiAccessPolicy();
    } catch (IOException failure) {
      throw new ServletException("cannot read the Spark UI allowlist", failure);
    }
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain) throws IOException, ServletException {
    HttpServletRequest http = (HttpServletRequest) request;
    String path = http.getContextPath() + http.getServletPath() + (http.getPathInfo() == null ? "" : http.getPathInfo());
    String denial = policy.denialReason(path, request::getParameter, request.getRemoteAddr());
    if (denial == null) serve(request, (HttpServletResponse) response, chain, policy.secretsAt(path));
    else ((HttpServletResponse) response).sendError(HttpServletResponse.SC_FORBIDDEN, denial);
  }

  private static void serve(ServletRequest request, HttpServletResponse response, FilterChain chain, Secrets secrets) throws IOException, ServletException {
    if (secrets == null) {
      chain.doFilter(request, response);
      return;
    }
    RedactedResponse redacted = new RedactedResponse(response, secrets);
    chain.doFilter(request, redacted);
    redacted.send();
  }
}
