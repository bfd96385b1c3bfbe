const domains = import.meta.glob<object>('../**/i18n/de.json', { eager: true, import: 'default' })

export default Object.assign({}, ...Object.values(domains))
