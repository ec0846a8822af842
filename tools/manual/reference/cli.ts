import { helpScreens } from '../../../src/cli/main';
import { page } from '../markdown';

export const cliPage = (): string =>
  page('The command line', [
    'In a checkout, type `npm run -s quorate --` for `quorate`. Some commands print [JSON](json.md).',
    ...helpScreens().flatMap(([name, screen]) => [`## ${name}`, `\`\`\`text\n${screen}\`\`\``]),
  ]);
