package fams.streaming;

import fams.records.PageView;
import fams.records.Request;

/** Who has read a page today. The calculator is itself inside the site's network, so only the access log shows what outsiders may read. */
enum Audience {
  /** No access log applies to the page, or a release before 0.11.0 has counted it. */
  UNKNOWN,
  /** No view has come from a public address. */
  INSIDE,
  OUTSIDE;

  /** Of one view, for rules that read an access log. @param request null unless the view is from that log */
  static Audience of(PageView view, Request request) {
    return request != null && request.isFromOutside() ? OUTSIDE : request != null || view.page.startsWith("/") ? INSIDE : UNKNOWN;
  }

  Audience and(Audience other) {
    return other.ordinal() > ordinal() ? other : this;
  }
}
