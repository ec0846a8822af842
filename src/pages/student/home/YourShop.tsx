import { labs } from 'virtual:labs';
import { SHOP_LAB } from '../../../course/shop';
import type { Mark } from '../../../engine/persistence/marks';
import { useMessages, useTranslate } from '../../messages';
import { Tile, TileGrid } from '../../shared/tiles/Tile';
import { navigate, PAGES } from '../pages';
import { shopMessages } from '../shop/messages';
import { Survival } from '../shop/Survival';
import styles from './your-shop.module.css';

const LINK = `#lab=${SHOP_LAB}`;

/** The tiles of the shop's latest test. */
export default function YourShop({ mark }: { mark: Mark }) {
  const t = useMessages(shopMessages);
  const translate = useTranslate();

  const { tiles = [] } = mark;
  const isOutdated = mark.areTilesOutdated === true;
  const title = labs.find(({ id }) => id === SHOP_LAB)?.title;

  return (
    <section className={styles.shop} data-outdated={isOutdated}>
      <h2>{title && translate(title)}</h2>
      <p>
        <Survival tiles={tiles} isOutdated={isOutdated} />
      </p>
      <TileGrid label={t.disasters}>
        {tiles.map((tile) => (
          <Tile key={tile.id} tile={tile} onSelect={tile.state === 'locked' ? undefined : () => navigate(LINK)} />
        ))}
      </TileGrid>
      <div className={styles.links}>
        <a className="button large" href={LINK}>
          {t.open}
        </a>
        <a href="#track">
          {translate(PAGES.track.title)} <span aria-hidden="true">→</span>
        </a>
      </div>
    </section>
  );
}
