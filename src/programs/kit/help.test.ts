import { expect, test } from 'vitest';
import { helpFrom } from './help';

const PAGE = `brew 1 make tea
$ brew [OPTION]...
brew fills the pot.
-w\twarm the pot first, which keeps the tea hot for a good while longer
-t SECONDS, --time=SECONDS\thow long
% brew -w
`;

test("help has the given synopsis, then the page's description and options", () => {
  expect(helpFrom(PAGE, 'Usage: brew [-wt]')).toBe(`Usage: brew [-wt]

brew fills the pot.

Options:
  -w                      warm the pot first, which keeps the tea hot for a
                          good while longer
  -t SECONDS, --time=SECONDS
                          how long
`);
});
