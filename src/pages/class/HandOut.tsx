import { useState } from 'react';
import { lmsPackage, STANDARDS, type Standard } from '../../classroom/lms-package';
import { bringsItsAnswers } from '../../drills/lab-files';
import { fetchFile } from '../../engine/downloads/download';
import { toolSetNamed, toolSetOf } from '../../kernel/tool-set';
import { useMessages } from '../messages';
import { download } from '../shared/files/download';
import { ToolSwitch } from '../shared/tools/ToolSwitch';
import type { ClassLab } from './checkers';
import { askOnce } from './checkers';
import { classMessages } from './messages';
import { showPrintout } from './print/Printout';
import { Sheet } from './print/Sheet';
import { showFailure } from './state';

/** Exports the lab as an LMS package or as printed sheets. */
export function HandOut({ lab }: { lab: ClassLab }) {
  const words = useMessages(classMessages);
  const [names, setNames] = useState('');
  const [isStudentEdition, setStudentEdition] = useState(true);
  const [chosen, choose] = useState(() => toolSetNamed(new URLSearchParams(location.hash.slice(1)).get('tools')));
  const tools = lab.tools ?? chosen;
  const [packing, setPacking] = useState<{ share: number; abort: AbortController } | null>(null);

  const pack = async (standard: Standard) => {
    if (packing) return;
    const abort = new AbortController();
    const read = (path: string) =>
      fetchFile(path, async (body) => new Uint8Array(await body.arrayBuffer()), abort.signal);
    const make = async () => {
      const files = isStudentEdition ? await askOnce('studentEdition', lab.files) : lab.files;
      return lmsPackage(standard, { ...lab, files, tools }, read, (done, of) =>
        setPacking({ share: done / of, abort }),
      );
    };
    setPacking({ share: 0, abort });
    await make().then(
      (zip) => download(`${lab.id}-${standard}.zip`, zip, 'application/zip'),
      (error: Error) => abort.signal.aborted || showFailure(new Error(words.notPacked(error.message))),
    );
    setPacking(null);
  };
  const show = (withKey: boolean) => {
    const listed = [...new Set(names.split('\n').map((name) => name.trim()))].filter(Boolean);
    askOnce('sheets', lab.files, listed.length > 0 ? listed : ['']).then(
      (sheets) => showPrintout(sheets.map((sheet) => <Sheet key={sheet.name} {...{ sheet, withKey, tools }} />)),
      showFailure,
    );
  };

  return (
    <>
      <h2>{words.handOut}</h2>
      {lab.tools === undefined && <ToolSwitch value={toolSetOf({ tools })} choose={choose} />}
      <label className="class-option">
        <input type="checkbox" checked={isStudentEdition} onChange={() => setStudentEdition(!isStudentEdition)} />{' '}
        {words.studentEdition}
      </label>
      {bringsItsAnswers(lab.files) && <p className="is-warn">{words.bringsAnswers}</p>}
      <div className="class-buttons">
        {STANDARDS.map((standard) => (
          <button key={standard} type="button" className="button" onClick={() => void pack(standard)}>
            {words.packages[standard]}
          </button>
        ))}
      </div>
      {packing && (
        <div className="class-summary">
          <progress aria-label={words.packing} value={packing.share} />
          <button type="button" className="button" onClick={() => packing.abort.abort()}>
            {words.stop}
          </button>
        </div>
      )}
      <label>
        {words.names}
        <textarea rows={2} value={names} onChange={({ target }) => setNames(target.value)} />
      </label>
      <div className="class-buttons">
        <button type="button" className="button" onClick={() => show(false)}>
          {words.sheets}
        </button>
        <button type="button" className="button" onClick={() => show(true)}>
          {words.key}
        </button>
      </div>
    </>
  );
}
