import { Fragment } from 'react';
import type { ShotView } from '../../../../views/mechanism-view';
import { useMessages, useTranslate } from '../../../messages';
import { useDrawing } from '../drawing';
import { controllerOfShot, controllersOf, stopOfShot } from '../fence-controllers';
import type { Box } from '../layout/geometry';
import { phaseOf } from '../mechanism/shot-phase';
import { DETAIL } from './detail';
import { Fitted } from './Fitted';
import { roomMessages } from './messages';
import { Tag } from './Tag';

/** A PDU or vCenter is no machine, so its refusals are known by their place. */
const DEVICE_HOPS = ['account', 'password', 'guest', 'outlet'];

/** The base that the racks and their power strips stand on: what the fence devices ask, and what it does about it. */
export function Controllers({ box }: { box: Box }) {
  const t = useMessages(roomMessages);
  const { view } = useDrawing();

  return (
    <div className="fence-controller" style={box}>
      <Fitted size={box}>
        {controllersOf(view).map(({ kind, name }) => (
          <Fragment key={name}>
            <b>{name}</b> <span data-detail={DETAIL.role}>{t.controller[kind]}</span>
            {view.mechanism.shots
              .filter((shot) => controllerOfShot(view, shot)?.name === name)
              .map((shot) => (
                <Answer key={shot.target} shot={shot} controller={name} />
              ))}
          </Fragment>
        ))}
      </Fitted>
    </div>
  );
}

function Answer({ shot, controller }: { shot: ShotView; controller: string }) {
  const t = useMessages(roomMessages);
  const translate = useTranslate();
  const { view } = useDrawing();
  const stop = stopOfShot(view, shot);

  if (stop && (stop.machine === controller || DEVICE_HOPS.includes(stop.hop)))
    return (
      <Tag isEssential tone="danger" detail="trouble" glyph="cross" title={translate(stop.text)}>
        {t.refuses(shot.by)} <small data-detail={DETAIL.reason}>({translate(stop.label)})</small>
      </Tag>
    );

  const isAsked = !stop && phaseOf(view, shot) === 'firing';
  return (
    (shot.hit !== null || isAsked) && (
      <Tag isEssential tone={shot.hit === null ? 'warn' : 'bad'} detail="fault" glyph="bolt">
        {shot.hit === null ? t.askedToFence(shot.target) : t.cutPower(shot.hit)}
      </Tag>
    )
  );
}
