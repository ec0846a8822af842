import { helpScreens } from '../../../src/cli/main';
import { page } from '../markdown';

export const cliPage = (): string =>
  page('The command line', [
    'For `quorate`, type `npm run -s quorate --` in a checkout, or `npx quorate` with the installed package. Some commands print [JSON](json.md).',
    ...helpScreens().flatMap(([name, screen]) => [`## ${name}`, `\`\`\`text\n${screen}\`\`\``]),
  ]);
