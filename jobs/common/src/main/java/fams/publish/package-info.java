/** Serves the hot list over HTTP, on its own threads. A batch only replaces one reference, so no client can delay it. */
package fams.publish;
