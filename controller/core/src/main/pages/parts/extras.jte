@import io.groundwork.controller.report.page.OtherEvents
@import java.util.List
@param List<OtherEvents> extras
@if(!extras.isEmpty())
<section id="extras" aria-labelledby="extras-head">
  <h2 id="extras-head">Other events</h2>
  @for(var extra : extras)
    <details class="item"><summary><b>${extra.kind()}</b>@if(!extra.host().isEmpty()) on <b>${extra.host()}</b>@endif</summary>
      <dl class="facts">
        @for(var field : extra.fields())
          <div><dt>${field.name()}</dt><dd>@if(field.block())<pre tabindex="0">${field.value()}</pre>@else${field.value()}@endif</dd></div>
        @endfor
      </dl>
    </details>
  @endfor
</section>
@endif
