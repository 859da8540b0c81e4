/** Requests the next item while the caller works on the current one. If the caller stops, `items` is abandoned without waiting. */
export async function* readAhead<T>(items: AsyncGenerator<T, void>): AsyncGenerator<T, void> {
  for (let current = await items.next(); current.done !== true;) {
    const next = items.next();
    // The rejection is handled below, or is irrelevant if the caller has stopped.
    next.catch(() => undefined);
    yield current.value;
    current = await next;
  }
}
