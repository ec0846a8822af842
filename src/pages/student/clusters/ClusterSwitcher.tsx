import { lazy, Suspense, useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { useRunningExam } from '../../shared/state/running-exam';
import { useSession } from '../../shared/state/session';
import { Icon } from '../../shared/ui/icons';
import { MenuButton, underHeading } from '../../shared/ui/MenuButton';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { navigate } from '../pages';
import { switchCluster } from './actions';
import type { Question } from './ClusterDialog';
import { clusterMessages } from './messages';
import './switcher.css';

const ClusterDialog = lazy(() => import('./ClusterDialog'));

/** The Sandbox page lists the others. */
const LISTED_MAX = 8;

/** In the top bar: names the open cluster, and leads to the others, also from a lab. */
export function ClusterSwitcher() {
  const t = useMessages(clusterMessages);
  const translate = useTranslate();
  const open = useSession(({ view }) => view.cluster);
  const clusters = useSession(({ view }) => view.clusters);
  const isInExam = useRunningExam() !== null;
  const [question, setQuestion] = useState<Question | null>(null);
  if (clusters.length === 0 || isInExam) return null;

  const items = (): MenuItem[] => {
    const listed = clusters.slice(0, LISTED_MAX).map(({ id, name }) => ({
      label: translate(name),
      checked: id === open?.id,
      run: () => void switchCluster(id),
    }));
    const actions = open
      ? (['rename', 'copy', 'delete'] as const).map((kind) => ({
          label: t[kind],
          danger: kind === 'delete',
          run: () => setQuestion({ kind, cluster: open }),
        }))
      : [];

    const more = clusters.length > LISTED_MAX ? [{ label: t.all, run: () => navigate('#sandbox') }] : [];

    return [...listed, ...more, ...underHeading(t.thisOne, actions)];
  };

  const name = open ? translate(open.name) : t.mine;
  return (
    <>
      <MenuButton
        className="bar-button cluster-switcher"
        label={open ? t.switcher(name) : name}
        title={name}
        items={items}
      >
        <bdi className={open ? 'is-open' : undefined}>{name}</bdi>
        <Icon>
          <path d="M4 6l4 4 4-4" />
        </Icon>
      </MenuButton>
      <Suspense>{question && <ClusterDialog {...question} close={() => setQuestion(null)} />}</Suspense>
    </>
  );
}
