import { absoluteUrl } from '../../../network/url';
import type { Page } from '../../../programs/network/browser/page';
import { EMPTY_FRAME, nativeProperty, render } from './render';

interface Props {
  readonly page: Page;
  readonly title: string;
  readonly follow: (to: { url: string; form?: string }) => void;
}

/** Renders one page in a sandboxed frame. Links and forms are followed inside the simulation. */
export function PageFrame({ page, title, follow }: Props) {
  const fill = (element: HTMLIFrameElement) => {
    const frame = element.contentDocument;
    if (!frame) return;
    frame.addEventListener('click', (event) => {
      const to = nativeProperty(event.target as Element, 'closest')
        .call(event.target, 'a[data-to]')
        ?.getAttribute('data-to');
      if (to == null) return;
      event.preventDefault();
      if (to.startsWith('#')) frame.getElementById(to.slice(1))?.scrollIntoView();
      else follow({ url: absoluteUrl(to, page.url) });
    });
    frame.addEventListener('submit', (event) => {
      event.preventDefault();
      const form = event.target as HTMLFormElement;
      const attribute = (name: string) => nativeProperty(form, 'getAttribute').call(form, name) ?? '';
      const fields = new URLSearchParams();
      new FormData(form, event.submitter).forEach((value, name) => {
        if (typeof value === 'string') fields.append(name, value);
      });
      const url = absoluteUrl(attribute('data-to'), page.url);
      if (/^post$/i.test(attribute('method'))) follow({ url, form: String(fields) });
      else follow({ url: absoluteUrl(`?${fields}`, url) });
    });
    render(frame, page);
    // Focus was lost when the previous page's frame was removed.
    if (document.activeElement === document.body) element.focus();
  };
  return (
    <iframe
      className="browser-page"
      title={title}
      sandbox="allow-same-origin allow-forms"
      srcDoc={EMPTY_FRAME}
      onLoad={({ currentTarget }) => fill(currentTarget)}
    />
  );
}
