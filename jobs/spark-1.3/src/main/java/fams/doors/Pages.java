package fams.doors;

import fams.application.Secrets;
import fams.security.UiAccessPolicy;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.WeakHashMap;
import javax.servlet.DispatcherType;
import javax.servlet.Filter;
import javax.servlet.FilterChain;
import javax.servlet.FilterConfig;
import javax.servlet.ServletContext;
import javax.servlet.ServletException;
import javax.servlet.ServletRequest;
import javax.servlet.ServletResponse;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;

/**
 * Applies {@link UiAccessPolicy} to every Spark web UI. Do not rename or move this class: checkpoints of submitted applications store its
 * name in spark.ui.filters.
 */
public final class Pages implements Filter {
  /** The Jetty servers that already have the listener. */
  private static final Set<Object> WATCHED_SERVERS = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private UiAccessPolicy policy;

  @Override
  public void init(FilterConfig config) throws ServletException {
    try {
      policy = new UiAccessPolicy();
    } catch (IOException failure) {
      throw new ServletException("cannot read the Spark UI allowlist", failure);
    }
    try {
      filterFutureHandlers(config.getServletContext());
    } catch (ReflectiveOperationException failure) {
      throw new ServletException("the embedded Jetty is not the one of Spark 1.3.1", failure);
    }
  }

  /**
   * Spark adds filters only to the handlers that exist when its server starts; the streaming and metrics handlers come later. Uses
   * reflection because Jetty is shaded into org.spark-project, which is not a valid package name in Java source.
   */
  private static void filterFutureHandlers(ServletContext context) throws ReflectiveOperationException {
    Object server = get(get(context, "getContextHandler"), "getServer");
    Object container = get(server, "getContainer");
    if (!WATCHED_SERVERS.add(container)) return;
    Class<?> listener = Class.forName(container.getClass().getName() + "$Listener", true, container.getClass().getClassLoader());
    Object listenerProxy = Proxy.newProxyInstance(listener.getClassLoader(), new Class<?>[] {listener}, (proxy, method, arguments) -> {
      if (method.getDeclaringClass() == Object.class) return method.invoke(container, arguments);
      if (method.getName().equals("add")) addFilterTo(get(arguments[0], "getChild"));
      return null;
    });
    container.getClass().getMethod("addEventListener", listener).invoke(container, listenerProxy);
  }

  /** @param child any component of the server; only servlet contexts get the filter */
  private static void addFilterTo(Object child) throws ReflectiveOperationException {
    if (!child.getClass().getSimpleName().equals("ServletContextHandler")) return;
    ServletContext context = (ServletContext) get(child, "getServletContext");
    context.addFilter(Pages.class.getName(), Pages.class).addMappingForUrlPatterns(EnumSet.allOf(DispatcherType.class), false, "/*");
  }

  private static Object get(Object object, String getter) throws ReflectiveOperationException {
    return object.getClass().getMethod(getter).invoke(object);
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

  @Override
  public void destroy() {}
}
