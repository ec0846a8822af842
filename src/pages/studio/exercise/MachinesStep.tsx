import { useState } from 'react';
import type { Settings } from '../../../authoring/explicit/model';
import { fieldsOf as yamlFields, yamlText } from '../../../authoring/lab-yaml';
import { LabError, type Problem } from '../../../lab/format/problem';
import { readSite } from '../../../lab/format/site/read-site';
import { useMessages, useTranslate } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import { Notes } from '../../shared/notebook/Notes';
import shared from '../../shared/notebook/notebook.module.css';
import { usePendingEdit } from '../../shared/notebook/pending-edits';
import { InlineCode } from '../../shared/ui/InlineCode';
import { DiskTable } from '../../student/sandbox/machines/DiskTable';
import { type Change, changed, fieldsOf } from '../../student/sandbox/machines/description';
import { MachineTable } from '../../student/sandbox/machines/MachineTable';
import tables from '../../student/sandbox/machines/machines.module.css';
import { Problems } from '../../student/sandbox/machines/Problems';
import { machineChanges } from './machine-changes';
import { exerciseMessages } from './messages';
import { NodesQuestion } from './NodesQuestion';
import { Sheet } from './Sheet';

export function MachinesStep() {
  const t = useMessages(exerciseMessages);
  const settings = useNotebook(({ exercise }) => exercise?.settings);
  const { site, nodes, world } = settings ?? {};
  const description = yamlText(site ?? { machines: nodes?.map((name) => ({ name })) });

  return (
    <Sheet title={t.machines}>
      <p className="soft">{world ? t.startsIn(world) : t.machinesNote}</p>
      {nodes && <NodesQuestion key={nodes.join()} nodes={nodes.join(', ')} />}
      {settings && <SiteForm key={description} stated={description} />}
    </Sheet>
  );
}

/** What the text takes for granted. It is done before students begin. */
export function SetupStep() {
  const t = useMessages(exerciseMessages);
  const translate = useTranslate();
  const before = useNotebook(({ exercise }) => exercise?.settings.before) ?? '';
  const { assumptions, setupFailures, stage } = useNotebook((state) => state);

  return (
    <Sheet title={t.setup}>
      <ul>
        {assumptions.map((text) => (
          <li key={text.en}>
            <InlineCode text={translate(text)} />
          </li>
        ))}
      </ul>
      <div role="alert">{stage !== 'playing' && <Notes notes={setupFailures} areErrors />}</div>
      <SetupForm key={before} stated={before} />
    </Sheet>
  );
}

function FormButtons({ guessed, discard }: { guessed: Settings; discard: () => void }) {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const inferAgain = () => {
    discard();
    session.correct({ kind: 'settings', settings: guessed });
  };

  return (
    <div className={shared.buttons}>
      <button type="submit" className="button primary">
        {t.apply}
      </button>
      <button type="button" className="quiet-button" onClick={inferAgain}>
        {t.inferAgain}
      </button>
    </div>
  );
}

function SiteForm({ stated }: { stated: string }) {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const [description, setDescription] = useState(stated);
  const [problems, setProblems] = useState<readonly Problem[]>([]);

  const fields = fieldsOf(description);
  const change = (...changes: Change[]) => setDescription(changed(description, changes));
  const namesIn = (text: string) => fieldsOf(text)?.machines.map(({ name }) => name ?? '') ?? [];

  const apply = () => {
    try {
      readSite(description, 'site');
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      setProblems(error.problems);
      return false;
    }

    const { exercise } = session.state;
    setProblems([]);
    return session.correct(...(exercise ? machineChanges(exercise, namesIn(stated), namesIn(description)) : []), {
      kind: 'settings',
      settings: { site: yamlFields(description), world: undefined },
    });
  };
  // A table replaces the start world with its prepared cluster, so only Apply may do that.
  usePendingEdit(description !== stated, session.state.exercise?.settings.world ? undefined : apply);

  return (
    <form
      className={tables.form}
      aria-label={t.machines}
      onSubmit={(event) => {
        event.preventDefault();
        apply();
      }}
    >
      {fields && <MachineTable fields={fields} change={change} />}
      {fields && <DiskTable fields={fields} change={change} />}
      <Problems problems={problems} />
      <FormButtons guessed={{ site: undefined, nodes: undefined }} discard={() => setDescription(stated)} />
    </form>
  );
}

function SetupForm({ stated }: { stated: string }) {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const machine = useNotebook(({ machines }) => machines[0] ?? 'node1');
  const [before, setBefore] = useState(stated);
  const apply = () => session.correct({ kind: 'settings', settings: { before } });
  usePendingEdit(before !== stated, apply);

  return (
    <form aria-label={t.setup} action={() => void apply()}>
      <label>
        <InlineCode text={t.setupScript(machine)} />
        <textarea rows={16} spellCheck={false} value={before} onChange={({ target }) => setBefore(target.value)} />
      </label>
      <FormButtons guessed={{ before: undefined }} discard={() => setBefore(stated)} />
    </form>
  );
}
