import { graphql } from '@/graphql/tada'

export const PanelAppsQuery = graphql(`query PanelApps { panelApps { id name } }`)
