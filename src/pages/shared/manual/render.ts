import MarkdownIt from 'markdown-it';
import { manualLink } from './address';
import { nameHeadings } from './anchors';
import { PAGES, PICTURE_URLS } from './pages';

const markdown = new MarkdownIt();

/**
 * A page as HTML. A link to another included page leads to its address, and keeps the fragment `beside`. Any other link
 * becomes text with its path as the tooltip, since the site doesn't contain that file.
 */
export function renderPage(path: string, beside = ''): string {
  const tokens = markdown.parse(PAGES.get(path) ?? '', {});
  nameHeadings(tokens);
  for (const token of tokens) if (token.type === 'heading_open') token.attrSet('tabindex', '-1');
  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    if (token.type === 'image') {
      const { pathname } = new URL(String(token.attrGet('src')), `file:///${path}`);
      token.attrSet('src', PICTURE_URLS.get(pathname.slice(1)) ?? '');
    }
    if (token.type !== 'link_open') continue;
    const { pathname, hash } = new URL(String(token.attrGet('href')), `file:///${path}`);
    const target = pathname.slice(1);
    token.attrs = [['title', target]];
    if (!PAGES.has(target)) continue;
    token.attrSet('href', manualLink({ path: target, section: decodeURIComponent(hash.slice(1)) }, beside));
  }
  return markdown.renderer.render(tokens, markdown.options, {});
}
