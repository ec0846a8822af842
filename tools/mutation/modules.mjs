const beside = (folder, ...names) => names.map((name) => `src/${folder}/${name}`);

/** The modules whose rules keep a cluster or a user's work safe: the files to mutate, and the quick tests that must notice. */
export const MODULES = {
  quorum: {
    sources: beside('corosync', 'quorum.ts', 'decision.ts', 'quorum-options.ts', 'device.ts'),
    tests: beside('corosync', 'decision', 'quorum-options', 'votes', 'device'),
  },
  fencer: {
    sources: beside('pacemaker/fencer', '!(*.test|testfencers).ts'),
    tests: beside(
      'pacemaker/fencer',
      'parameters',
      'plan',
      'candidates',
      'request',
      'levels',
      'watchdog',
      'runs',
      'search',
      'registry',
      'history',
    ),
  },
  scoring: { sources: beside('lab/grading', 'score.ts'), tests: beside('lab/grading', 'score') },
  saving: {
    sources: beside(
      'engine/persistence',
      'autosave.ts',
      'delta.ts',
      'journal-writer.ts',
      'persistence.ts',
      'save-point.ts',
      'saved-work.ts',
      'write-lock.ts',
    ),
    tests: beside(
      'engine/persistence',
      'autosave',
      'delta',
      'journal-writer',
      'persistence',
      'save-point',
      'write-lock',
    ),
  },
  iscsi: {
    sources: beside('servers/lio', 'login.ts', 'reservations.ts'),
    tests: beside('servers/lio', 'login', 'reservations'),
  },
  storage: {
    sources: beside('storage', 'drbd/handshake.ts', 'lvm/volume-lists.ts'),
    tests: beside('storage', 'drbd/handshake', 'lvm/volume-lists'),
  },
  masking: { sources: beside('incidents', 'secrets.ts'), tests: beside('incidents', 'secrets') },
};
