/** The key of the text that shows the seller's number. Only a VAT ID starts with a country prefix. */
export const taxLabelOf = (id: string) => (/^[a-z]{2}[a-z .-]{0,3}\d/i.test(id) ? 'app.footer.vatId' : 'app.footer.taxNumber')
