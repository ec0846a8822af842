import { I18nLabel, Layout } from 'flexlayout-react';
import { type ComponentType, lazy, Suspense } from 'react';
import { entryOf } from '../../kernel/records';
import { useMessages } from '../messages';
import { onShowTerminal, onShowTopology } from '../shared/state/actions';
import { PanelBoundary } from '../shared/ui/PanelBoundary';
import { useChecks } from './checks';
import { layout, type PanelName, showPanel } from './layout';
import { studioMessages } from './messages';
import { Files } from './panels/Files';
import { Preview } from './panels/Preview';
import { Problems } from './panels/Problems';
import { Proof } from './panels/Proof';
import { Terminals } from './panels/Terminals';
import { Tester } from './panels/Tester';

const FaultPanel = lazy(() => import('../student/faults/FaultPanel'));

const PANELS: Record<PanelName, ComponentType> = {
  files: Files,
  problems: Problems,
  proof: Proof,
  preview: Preview,
  tester: Tester,
  topology: lazy(async () => ({ default: (await import('../student/topology/TopologyPanel')).TopologyPanel })),
  faults: () => <FaultPanel offersClusters={false} />,
  world: Terminals,
};

onShowTerminal(() => showPanel('world'));
onShowTopology(() => showPanel('topology'));

function ProblemCount() {
  const count = useChecks((checks) => checks.problems.length);
  return count > 0 && <span className="count-badge">{count}</span>;
}

export function Workspace() {
  const { dock } = useMessages();
  const labels: Record<string, string> = {
    ...dock.others,
    ...useMessages(studioMessages).panels,
    [I18nLabel.Maximize]: dock.maximize,
    [I18nLabel.Restore]: dock.restore,
    [I18nLabel.Overflow_Menu_Tooltip]: dock.hiddenTabs,
    [I18nLabel.Splitter]: dock.splitter,
  };
  return (
    <Layout
      model={layout}
      i18nTranslator={(key) => entryOf(labels, key) ?? key}
      onRenderTab={(node, values) => node.getId() === 'problems' && values.buttons.push(<ProblemCount key="count" />)}
      factory={(node) => {
        const Panel = PANELS[node.getId() as PanelName];
        return (
          <PanelBoundary>
            <Suspense>
              <Panel />
            </Suspense>
          </PanelBoundary>
        );
      }}
    />
  );
}
