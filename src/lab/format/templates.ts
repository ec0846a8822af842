import { parse, stringify } from 'yaml';
import { inBoth, type Translated } from '../../text/translated';
import type { LabFiles } from './files';

/** A starting point for a new lab. Every template passes the prover unchanged. */
export interface Template {
  readonly name: string;
  readonly title: Translated;
  files(id: string): LabFiles;
}

const sources = import.meta.glob<string>('../../../content/templates/**', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const headingOf = (text = '') => /^# (.*)/.exec(text)?.[1] ?? '';

export const TEMPLATES: readonly Template[] = ['promises', 'small', 'failover', 'repair', 'test'].map((name) => {
  const folder = `../../../content/templates/${name}/`;
  const own = Object.entries(sources).filter(([path]) => path.startsWith(folder));
  const files = Object.fromEntries(own.map(([path, text]) => [path.slice(folder.length), text]));
  const yaml = files['lab.yaml'] as string;
  const { title } = parse(yaml) as { title: string | Translated };
  return {
    name,
    title: typeof title === 'string' ? inBoth((language) => headingOf(files[`${language}.md`])) : title,
    files: (id) => ({ ...files, 'lab.yaml': yaml.replace(/^id: .*\n/, () => stringify({ id })) }),
  };
});
