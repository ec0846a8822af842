/** Apart from the other pages, so that the search can load these alone. */
export const STUDENT_FILES = import.meta.glob<string>('../../../../docs/students/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});
