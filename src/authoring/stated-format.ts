import type { LabFiles } from '../lab/format/files';

const FORMAT_LINE = /^format: \d+\n/m;
const ID_LINE = /^id: .*\n/m;

/**
 * Files that were generated again, with the `format` line of the `earlier` ones. New labs have no such line, but it is a part of
 * a stored draft's revision.
 */
export function withFormatOf(earlier: LabFiles, files: LabFiles): LabFiles {
  const [line] = FORMAT_LINE.exec(earlier['lab.yaml'] ?? '') ?? [];
  const source = files['lab.yaml'];
  if (!line || source === undefined || FORMAT_LINE.test(source)) return files;

  return { ...files, 'lab.yaml': source.replace(ID_LINE, `$&${line}`) };
}
