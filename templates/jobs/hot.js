// The hot list of fams-ops. <script src="/hot.js" async></script> inserts an <ol class="hot-list"> at its place.
// data-limit="5" shortens the list, and data-target="#sidebar" appends it to another element.
(async (script) => {
  const response = await fetch(new URL('hot.json', script.src), { credentials: 'omit' });
  if (!response.ok) return;
  const { top, previous, site } = await response.json();
  const earlier = previous ? previous.top : [];
  const list = document.createElement('ol');
  list.className = 'hot-list';
  // A long name must not widen the page.
  list.style.overflowWrap = 'anywhere';

  // The page can be on another origin than the site. The site serves this script, unless it comes straight from the calculator's port.
  const source = new URL(script.src);
  const origin = site || (source.port === 'PUBLISH_PORT' ? location : source).origin;
  // Strangers choose the names, so only a path on the site becomes a link.
  const linkOf = (page) => {
    if (!/^\/(?![/\\])/.test(page) || /[\t\n\r]/.test(page)) return null;
    const url = new URL(page, origin);
    return url.origin === origin ? url.href : null;
  };

  // Early in the day, the pages of the previous day fill the list.
  const pages = [...new Map([...top, ...earlier].map(({ page, title }) => [page, title]))];
  const limit = Number(script.dataset.limit) || Math.max(top.length, earlier.length);
  for (const [i, [page, title]] of pages.slice(0, limit).entries()) {
    const link = linkOf(page);
    const item = list.appendChild(document.createElement('li'));
    const name = item.appendChild(document.createElement(link === null ? 'span' : 'a'));
    item.className = i < top.length ? 'hot-list-today' : 'hot-list-previous';
    name.dir = 'auto';
    name.textContent = title || page;
    if (link !== null) name.href = link;
  }

  if (document.readyState === 'loading') await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve));
  const { target } = script.dataset;
  if (!target) script.before(list);
  else if (document.querySelector(target)) document.querySelector(target).append(list);
  else console.warn(`hot.js: the list is not shown, because no element matches data-target="${target}"`);
})(document.currentScript).catch((error) => console.warn(`hot.js: the list is not shown: ${error.message}`));
