const isHeading = (element: Element) => element.matches('h1, h2, h3, h4');

const paragraphsOf = (block: Element | null | undefined) => [...(block?.querySelectorAll('.prose > div > *') ?? [])];

/** The paragraphs that a chapter has directly before and after a figure, within its section. */
export function proseBeside(figure: Element): Element[] {
  const block = figure.closest('.course-text > div');
  const next = block?.nextElementSibling;
  const before = paragraphsOf(block?.previousElementSibling);
  const after = paragraphsOf(next);

  const leadingIn = before.slice(before.findLastIndex(isHeading) + 1);
  const heading = after.findIndex(isHeading);
  if (heading >= 0) return [...leadingIn, ...after.slice(0, heading)];

  // Text between two figures belongs to the second, which proves it.
  return next?.nextElementSibling?.querySelector('[data-figure]') ? leadingIn : [...leadingIn, ...after];
}
