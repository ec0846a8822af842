import { lazy, Suspense, useEffect, useState } from 'react';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { Dialog } from '../../shared/ui/Dialog';
import { MoreIcon } from '../../shared/ui/icons';
import { MenuButton } from '../../shared/ui/MenuButton';
import { useChecks } from '../checks';
import { change, show, useDraft } from '../drafts/draft';
import { attach, choose } from '../drafts/sources';
import { bringForward } from '../layout';
import { studioMessages } from '../messages';
import { complain } from '../notices';

const Editor = lazy(async () => {
  // Monaco reads its own words once, as it is loaded.
  if (useSettings.getState().language === 'ko') await import('monaco-editor/nls/lang/ko');
  return import('../editor/Editor');
});

/** Every lab has these. */
const FIXED = ['lab.yaml', 'ko.md', 'en.md', 'solution.sh'];
const SUGGESTED = ['before.sh', 'solution-2.sh', 'wrong/attempt.sh'];
const NAME = /^[\p{L}\d][\p{L}\w.-]*(?:\/[\p{L}\d][\p{L}\w.-]*)*$/u;

/** The draft's files, and the one that is open. */
export function Files() {
  const words = useMessages(studioMessages);
  const { files, shown, opening } = useDraft();
  const problems = useChecks((checks) => checks.problems);
  const [naming, setNaming] = useState<{ former: string | null } | null>(null);
  const { file } = shown;
  useEffect(() => {
    if (file.endsWith('.md')) bringForward('preview');
  }, [file]);
  const names = [...new Set([...FIXED, ...Object.keys(files).sort(), file])];
  const fixed = FIXED.includes(file);
  const remove = () => {
    if (files[file] && !confirm(words.removeFor(file))) return;
    show({ file: 'lab.yaml' });
    change({ [file]: null });
  };
  const actions = () => [
    { label: words.newFile, act: () => setNaming({ former: null }) },
    { label: words.attach, act: () => choose({ multiple: true }).then(attach).catch(complain) },
    { label: words.rename, heading: file, disabled: fixed, act: () => setNaming({ former: file }) },
    { label: words.remove, disabled: fixed, danger: true, act: remove },
  ];
  const type = /^data:([^;,]*);base64,/.exec(files[file] ?? '')?.[1];
  return (
    <div className="pane">
      <div className="file-bar">
        <nav className="small-tabs" aria-label={words.panels.files}>
          {names.map((name) => (
            <button type="button" key={name} aria-pressed={name === file} onClick={() => show({ file: name })}>
              {name}
              {problems.some((problem) => problem.file === name) && (
                <span className="is-bad" role="img" aria-label={words.panels.problems}>
                  ●
                </span>
              )}
            </button>
          ))}
        </nav>
        <MenuButton label={words.moreOfFiles} items={actions}>
          <MoreIcon />
        </MenuButton>
      </div>
      {type !== undefined && (
        <div className="pane-body">
          {type.startsWith('image/') ? <img src={files[file]} alt={file} /> : words.binary}
        </div>
      )}
      <div className="pane-fill" hidden={type !== undefined}>
        <Suspense fallback={<p className="empty">{words.loading}</p>}>
          <Editor key={opening} file={type === undefined ? file : null} />
        </Suspense>
      </div>
      {naming && <Naming former={naming.former} taken={names} close={() => setNaming(null)} />}
    </div>
  );
}

function Naming({ former, taken, close }: { former: string | null; taken: readonly string[]; close: () => void }) {
  const words = useMessages(studioMessages);
  const [name, setName] = useState(former ?? SUGGESTED.find((each) => !taken.includes(each)) ?? '');
  // A file can't be a folder too.
  const clashes = taken.some((each) => `${each}/`.startsWith(`${name}/`) || name.startsWith(`${each}/`));
  const objection = clashes ? words.nameTaken : NAME.test(name) && !(name in {}) ? '' : words.nameBad;
  const title = former === null ? words.newFile : words.rename;
  const submit = () => {
    change(former === null ? { [name]: '' } : { [former]: null, [name]: useDraft.getState().files[former] ?? '' });
    show({ file: name });
    close();
  };
  return (
    <Dialog title={title} close={close}>
      <p>{words.fileKinds}</p>
      <form action={submit}>
        <input
          className="field"
          data-autofocus
          aria-label={words.fileName}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
        <p className="is-bad" role="status">
          {name !== former && objection}
        </p>
        <div className="dialog-buttons">
          <button type="submit" className="button primary" disabled={objection !== ''}>
            {title}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
