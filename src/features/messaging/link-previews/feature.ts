import { defineFeature } from '../../define-feature.js';
import { LinkPreviews, type LinkReader } from './link-previews.js';
import { linkPreviewRoutes } from './routes.js';

type LinkPreviewsFeatureOptions = {
  /** Default: links have no previews. */
  readonly links?: LinkReader | undefined;
};

export const linkPreviewsFeature = defineFeature({
  routes: linkPreviewRoutes,
  create(parts, options: LinkPreviewsFeatureOptions) {
    const linkPreviews = new LinkPreviews(parts, options.links);
    return { services: { linkPreviews }, jobs: [linkPreviews] };
  },
});
