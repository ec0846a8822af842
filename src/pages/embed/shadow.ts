/** Gives an element a shadow root, whose styles and buttons the surrounding page doesn't interfere with. */
export function styledShadow(host: HTMLElement, styles: string): ShadowRoot {
  // Unlike a <style> element, this is allowed by any Content Security Policy.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);

  const root = host.attachShadow({ mode: 'open' });
  root.adoptedStyleSheets = [sheet];
  root.addEventListener('keydown', (event) => {
    // A slide deck would turn the page instead of letting the key press the button.
    const isPress = [' ', 'Enter'].includes((event as KeyboardEvent).key);
    if (isPress && event.target instanceof HTMLButtonElement) event.stopPropagation();
  });

  return root;
}
