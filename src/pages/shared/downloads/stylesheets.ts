import { fetchFile } from '../../../engine/downloads/download';

/**
 * Retries the stylesheets of lazy chunks. The bundler waits for a stylesheet's `load` or `error` event before it imports
 * the chunk. A failure is hidden from it, so the chunk waits until its styles have arrived.
 */
export function retryStylesheets(): void {
  for (const type of ['load', 'error']) document.addEventListener(type, intercept, { capture: true });
}

function intercept(event: Event): void {
  const link = event.target;
  if (!(link instanceof HTMLLinkElement) || link.rel !== 'stylesheet') return;
  if (event.type === 'load' && hasRules(link)) return;
  event.stopPropagation();
  // Loading the address again could fail again, or be answered from a cache.
  const { href } = link;
  void fetchFile(href, (body) => body.text()).then((css) => {
    const style = document.createElement('style');
    style.textContent = css.replace(/url\((\.[^)]+)\)/g, (_, path) => `url(${new URL(path, href)})`);
    link.replaceWith(style);
    link.dispatchEvent(new Event('load'));
  });
}

/** An HTML page in place of the stylesheet may count as loaded, but it has no rules, or none that may be read. */
function hasRules({ sheet }: HTMLLinkElement): boolean {
  try {
    return (sheet?.cssRules.length ?? 0) > 0;
  } catch (error) {
    if (error instanceof DOMException) return false;
    throw error;
  }
}
