// DOM helpers. Untrusted strings are only ever inserted as text.

/**
 * Returns an element that must exist in page.html.
 * @param {string} id
 * @returns {HTMLElement}
 */
export function byId(id) {
  const found = document.getElementById(id);
  if (found === null) throw new Error(`page.html has no #${id}`);
  return found;
}

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {string} className
 * @param {...(string | Node)} content
 * @returns {HTMLElementTagNameMap[T]}
 */
export function element(tag, className, ...content) {
  const node = document.createElement(tag);
  if (className !== '') node.className = className;
  node.append(...content);
  return node;
}

/**
 * @param {string} href
 * @param {string | Node} text
 */
export function link(href, text) {
  const node = element('a', '', text);
  node.href = href;
  return node;
}

/**
 * Skips unchanged text, so that screen readers do not announce it again.
 * @param {HTMLElement} at
 * @param {string} text
 */
export function setText(at, text) {
  if (at.textContent !== text) at.textContent = text;
}

/**
 * Creates a status icon, so that status is never conveyed by colour alone.
 * @param {'ok' | 'warn' | 'crit' | 'unknown'} status
 * @param {string} name label for screen readers
 */
export function statusIcon(status, name) {
  const node = element('span', 'sign', ICONS[status]);
  node.dataset['status'] = status;
  node.setAttribute('role', 'img');
  node.setAttribute('aria-label', name);
  return node;
}

const ICONS = { ok: '✓', warn: '!', crit: '✕', unknown: '?' };
