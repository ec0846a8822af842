/** The learner's own cluster. The path returns to it at the end of each unit that lists `disasters`. */
export const SHOP_LAB = 'keep-shop-open';
