import { lazy, Suspense, useEffect, useState } from 'react';
import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import { chooseFiles } from '../../shared/files/choose-file';
import { useSettings } from '../../shared/state/settings';
import { Dialog } from '../../shared/ui/Dialog';
import { MoreIcon } from '../../shared/ui/icons';
import { MenuButton } from '../../shared/ui/MenuButton';
import { useChecks } from '../checks';
import { showFile, updateFiles, useDraft } from '../drafts/draft';
import { requiredFiles } from '../drafts/required-files';
import { attach } from '../drafts/sources';
import { showPanel } from '../layout';
import { studioMessages } from '../messages';
import { showErrorNotice } from '../notices';

const Editor = lazy(async () => {
  // Monaco reads its translations once, when it loads.
  if (useSettings.getState().language === 'ko') await import('monaco-editor/nls/lang/ko');
  return import('../editor/Editor');
});

const SUGGESTED = ['before.sh', 'solution-2.sh', 'wrong/attempt.sh', 'challenge.ko.md', 'challenge.en.md'];
const NAME = /^[\p{L}\d][\p{L}\w.-]*(?:\/[\p{L}\d][\p{L}\w.-]*)*$/u;

/** The file tabs and the editor. */
export function Files() {
  const t = useMessages(studioMessages);
  const { files, shown, generation } = useDraft();
  const problems = useChecks((checks) => checks.problems);
  const [naming, setNaming] = useState<{ oldName: string | null } | null>(null);
  const { file } = shown;
  useEffect(() => {
    if (file.endsWith('.md')) showPanel('preview');
  }, [file]);
  const required = requiredFiles(files);
  const names = [...new Set([...required, ...Object.keys(files).sort(), file])];
  const fixed = required.includes(file);
  const remove = () => {
    if (entryOf(files, file) && !confirm(t.removeFor(file))) return;
    showFile({ file: 'lab.yaml' });
    updateFiles({ [file]: null });
  };
  const actions = () => [
    { label: t.newFile, run: () => setNaming({ oldName: null }) },
    { label: t.attach, run: () => chooseFiles({ multiple: true }).then(attach).catch(showErrorNotice) },
    { label: t.rename, heading: file, disabled: fixed, run: () => setNaming({ oldName: file }) },
    { label: t.remove, disabled: fixed, danger: true, run: remove },
  ];
  const type = /^data:([^;,]*);base64,/.exec(entryOf(files, file) ?? '')?.[1];
  return (
    <div className="pane">
      <div className="file-bar">
        <nav className="small-tabs" aria-label={t.panels.files}>
          {names.map((name) => (
            <button type="button" key={name} aria-pressed={name === file} onClick={() => showFile({ file: name })}>
              {name}
              {problems.some((problem) => problem.file === name) && (
                <span className="is-bad" role="img" aria-label={t.panels.problems}>
                  ●
                </span>
              )}
            </button>
          ))}
        </nav>
        <MenuButton label={t.moreOfFiles} items={actions}>
          <MoreIcon />
        </MenuButton>
      </div>
      {type !== undefined && (
        <div className="pane-body">
          {type.startsWith('image/') ? <img src={entryOf(files, file)} alt={file} /> : t.binary}
        </div>
      )}
      <div className="pane-fill" hidden={type !== undefined}>
        <Suspense fallback={<p className="empty">{t.loading}</p>}>
          <Editor key={generation} file={type === undefined ? file : null} />
        </Suspense>
      </div>
      {naming && <FileNameDialog oldName={naming.oldName} taken={names} close={() => setNaming(null)} />}
    </div>
  );
}

function FileNameDialog({
  oldName,
  taken,
  close,
}: {
  oldName: string | null;
  taken: readonly string[];
  close: () => void;
}) {
  const t = useMessages(studioMessages);
  const [name, setName] = useState(oldName ?? SUGGESTED.find((each) => !taken.includes(each)) ?? '');
  // A name can't be both a file and a folder.
  const clashes = taken.some((each) => `${each}/`.startsWith(`${name}/`) || name.startsWith(`${each}/`));
  const error = clashes ? t.nameTaken : NAME.test(name) && !Object.hasOwn({}, name) ? '' : t.nameBad;
  const title = oldName === null ? t.newFile : t.rename;
  const submit = () => {
    updateFiles(
      oldName === null
        ? { [name]: '' }
        : { [oldName]: null, [name]: entryOf(useDraft.getState().files, oldName) ?? '' },
    );
    showFile({ file: name });
    close();
  };
  return (
    <Dialog title={title} close={close}>
      <p>{t.fileKinds}</p>
      <form action={submit}>
        <input
          className="field"
          data-autofocus
          aria-label={t.fileName}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
        <p className="is-bad" role="status">
          {name !== oldName && error}
        </p>
        <div className="dialog-buttons">
          <button type="submit" className="button primary" disabled={error !== ''}>
            {title}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
