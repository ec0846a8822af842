import type { LabFiles } from '../../lab/format/files';
import { Source } from '../../lab/format/reading/source';
import type { LabFile } from '../../lab/format/schema';

/** What drills have gained with labels: a line after the base, and a command in the incident of `too-few-journals`. */
const RELABELLING = /(?<=# crm_resource --wait\n)\S+# restorecon -R \S+(\n|$)/;
const LABELLING = 'chcon -R -t httpd_sys_content_t /mnt; ';

/** A drill on the start that most had before 2.0.0: its data isn't labelled, and SELinux ignores labels. Throws LabError. */
export function withoutLabels(files: LabFiles): LabFiles {
  const lab = new Source(files['lab.yaml'] ?? '').value as LabFile;
  return {
    ...files,
    'lab.yaml': JSON.stringify({ ...lab, enforcesLabels: false }).replace(LABELLING, ''),
    'before.sh': (files['before.sh'] ?? '').replace(RELABELLING, ''),
  };
}
