/** `lvm('node1').vgs.data` or `lvm('node1').vgs['data']`, unless it is negated. */
const AS_FIELD = /(?<!!(?:has\()?)lvm\('(?<machine>[^']+)'\)\.vgs(?:\.|\[')(?<group>[\w-]+)(?![\w(-])/g;
/** `'data' in lvm('node1').vgs`, likewise. */
const AS_MEMBER = /(?<!!\()'(?<group>[\w.+-]+)' in lvm\('(?<machine>[^']+)'\)\.vgs(?![.[])/g;

/** The volume groups that a condition wants a machine to see. */
export const groupsAskedBy = (expression: string): { machine: string; group: string }[] =>
  [...expression.matchAll(AS_FIELD), ...expression.matchAll(AS_MEMBER)].map(
    ({ groups: { machine = '', group = '' } = {} }) => ({ machine, group }),
  );
