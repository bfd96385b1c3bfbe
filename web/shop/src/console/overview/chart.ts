import { BarChart } from 'echarts/charts'
import { GridComponent, TooltipComponent } from 'echarts/components'
import { init, use } from 'echarts/core'
import type { EChartsCoreOption } from 'echarts/core'
import { CanvasRenderer } from 'echarts/renderers'

// The SVG renderer writes style attributes, which the content security policy blocks.
use([BarChart, GridComponent, TooltipComponent, CanvasRenderer])

export { init as initChart }
export type { ECharts as Chart } from 'echarts/core'

/** The current theme's colours, resolved for a canvas. */
export interface Palette {
  bar: string
  earlierBar: string
  text: string
  muted: string
  line: string
  ground: string
  font: string
}

export function readPalette(): Palette {
  const style = getComputedStyle(document.documentElement)
  const token = (name: string) => style.getPropertyValue(name).trim()
  return {
    bar: token('--ui-primary'),
    earlierBar: token('--ui-text-dimmed'),
    text: token('--ui-text-highlighted'),
    muted: token('--ui-text-muted'),
    line: token('--ui-border-muted'),
    ground: token('--ui-bg'),
    font: getComputedStyle(document.body).fontFamily,
  }
}

export interface BarSeries {
  labels: readonly string[]
  values: readonly number[]
  /** The period that is compared. It can have more bars, as January has before February. */
  earlier?: { name: string; labels: readonly string[]; values: readonly number[] }
  /** Formats a value for the tooltip. */
  format: (value: number) => string
  /** Formats a short axis label. */
  axis: (value: number) => string
}

/** The options of a minimal bar chart over time. */
export function barOption({ labels, values, earlier, format, axis }: BarSeries, palette: Palette): EChartsCoreOption {
  const text = { color: palette.muted, fontFamily: palette.font, fontSize: 12 }
  const bars = (data: readonly number[], color: string) => ({ type: 'bar', data: [...data], barMaxWidth: 28, itemStyle: { color, borderRadius: [2, 2, 0, 0] } })
  return {
    animation: false,
    grid: { left: 4, right: 4, top: 12, bottom: 4, containLabel: true },
    xAxis: {
      type: 'category',
      data: [...labels],
      axisLabel: { ...text, hideOverlap: true },
      axisLine: { lineStyle: { color: palette.line } },
      axisTick: { show: false },
    },
    yAxis: {
      type: 'value',
      minInterval: 1,
      splitNumber: 3,
      axisLabel: { ...text, formatter: axis },
      splitLine: { lineStyle: { color: palette.line } },
    },
    series: [bars(values, palette.bar), ...(earlier ? [bars(earlier.values, palette.earlierBar)] : [])],
    tooltip: {
      trigger: 'axis',
      // As HTML it would carry style attributes, which the content security policy refuses.
      renderMode: 'richText',
      axisPointer: { type: 'shadow', shadowStyle: { color: palette.line, opacity: 0.6 } },
      backgroundColor: palette.ground,
      borderColor: palette.line,
      textStyle: { ...text, color: palette.text },
      formatter: (points: { name: string; value: number; seriesIndex: number; dataIndex: number }[]) =>
        points
          .map(({ name, value, seriesIndex, dataIndex }) => `${seriesIndex === 0 ? name : `${earlier?.name}, ${earlier?.labels[dataIndex]}`}: ${format(value)}`)
          .join('\n'),
    },
  }
}
